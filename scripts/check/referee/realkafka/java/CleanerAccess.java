package org.apache.kafka.storage.internals.log;

import java.io.IOException;
import java.util.Optional;

/** Lets LogDriver call a method that Kafka 4.4.0 shows only to this package. */
public final class CleanerAccess {
    private CleanerAccess() { }

    /** Returns the range that the cleaner would compact, after a pass that ended at cleanedTo. */
    public static LogToClean nextPass(UnifiedLog log, Optional<Long> cleanedTo, long nowMs)
        throws IOException {
        var range = LogCleanerManager.cleanableOffsets(log, cleanedTo, nowMs);
        return new LogToClean(
            log, range.firstDirtyOffset(), range.firstUncleanableDirtyOffset(), false);
    }
}
