package org.hito.platform.backup;

import java.nio.file.FileSystems;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** File permissions that give access only to the owner, on file systems that support them. */
final class OwnerOnlyPermissions {

    private OwnerOnlyPermissions() {}

    static FileAttribute<?>[] file() {
        return rights("rw-------");
    }

    static FileAttribute<?>[] folder() {
        return rights("rwx------");
    }

    private static FileAttribute<?>[] rights(String rights) {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(rights))}
                : new FileAttribute<?>[0];
    }
}
