package org.hito.platform.backup;

import org.hito.platform.startup.StartupRefused;
import org.jspecify.annotations.Nullable;

/** Thrown if a backup cannot be written or read. The message explains the cause and the remedy to the operator. */
public class BackupFailed extends StartupRefused {

    public BackupFailed(String sentence) {
        super(sentence);
    }

    public BackupFailed(String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
    }
}
