package org.hito.platform.startup;

import org.jspecify.annotations.Nullable;

/** Hito's version, from the manifest of its jar. */
public final class ProgramVersion {

    /** The version of classes that do not run from a jar. */
    private static final String UNRELEASED = "unreleased";

    private ProgramVersion() {}

    public static String current() {
        @Nullable String version = ProgramVersion.class.getPackage().getImplementationVersion();
        return version == null ? UNRELEASED : version;
    }
}
