// Reads two fields of the story that are newer than the released types of their rows.

/**
 * Reports whether a read was repeated only because of a seek or a reset.
 * @param {{ repeated: boolean, replayed?: boolean }} [read]
 */
export const isReplayed = (read) => read?.replayed === true;

/**
 * Reports whether the application has sent a record that the log already had.
 * @param {{ name?: string, sentAgain?: boolean }} [record]
 */
export const isSecondSend = (record) => record?.sentAgain === true;
