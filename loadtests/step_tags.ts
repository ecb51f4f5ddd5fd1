/** In the steps before a load, these tags say whether a sample is of a user's first iteration, and whether of its second. */
export const FIRST_TAG = 'gameday_first';
export const SECOND_TAG = 'gameday_second';
/** This variable has the names of the scenarios that get the tags, as JSON. */
export const TAGGED_VARIABLE = 'GAMEDAY_TAGGED';
