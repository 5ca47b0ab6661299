package org.hito.platform.database;

import java.nio.file.Path;
import org.hito.platform.startup.StartupRefused;

/** Thrown if another instance is already running on the data folder. */
final class FolderInUse extends StartupRefused {

    FolderInUse(Path folder) {
        super(
                "Another Hito is running on the data folder %s: stop that one, or give this one another folder with --hito.data-dir."
                        .formatted(folder));
    }
}
