package org.hito.platform.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.stream.Stream;
import org.hito.platform.startup.StartupRefused;
import org.jspecify.annotations.Nullable;

/**
 * The folder for all data that must survive a restart. Only one instance can lock it at a time, from {@link #acquire} to
 * {@link #close}.
 */
final class DataFolder implements AutoCloseable {

    private final Path root;
    private final FileChannel channel;

    private DataFolder(Path root, FileChannel channel) {
        this.root = root;
        this.channel = channel;
    }

    static DataFolder acquire(Path folder) {
        Path root = folder.toAbsolutePath().normalize();
        FileChannel channel = null;
        try {
            createPrivate(root);
            channel = FileChannel.open(root.resolve("hito.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (lock(channel) != null) {
                return new DataFolder(root, channel);
            }
            channel.close();
        } catch (IOException e) {
            throw new StartupRefused(
                    "The data folder %s cannot be written (%s): give Hito a folder of its own with --hito.data-dir."
                            .formatted(root, reason(e)),
                    e);
        }
        throw new FolderInUse(root);
    }

    private static String reason(IOException failure) {
        if (failure instanceof FileAlreadyExistsException) {
            return "a file of that name is there";
        }
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        String reason = failure instanceof FileSystemException named ? named.getReason() : failure.getMessage();
        return reason == null ? failure.getClass().getSimpleName() : reason;
    }

    private static @Nullable FileLock lock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException heldByThisJvm) {
            return null;
        }
    }

    /** Creates a folder that is closed to other users. One that exists keeps its permissions. */
    static Path createPrivate(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder, ownerOnly("rwx------"));
            AclFileAttributeView acl = Files.getFileAttributeView(folder, AclFileAttributeView.class);
            if (acl != null) {
                restrict(acl, folder.getFileSystem().getUserPrincipalLookupService());
            }
        }
        return folder;
    }

    /**
     * On Windows, a folder that an elevated process creates belongs to the Administrators, and PostgreSQL drops that group. So
     * the user needs an entry too, which all files inherit.
     */
    static void restrict(AclFileAttributeView acl, UserPrincipalLookupService users) throws IOException {
        UserPrincipal user;
        try {
            user = users.lookupPrincipalByName(System.getProperty("user.name"));
        } catch (UserPrincipalNotFoundException systemAccount) {
            return;
        }
        acl.setAcl(Stream.of(user, acl.getOwner())
                .distinct()
                .map(it -> AclEntry.newBuilder()
                        .setType(AclEntryType.ALLOW)
                        .setPrincipal(it)
                        .setPermissions(AclEntryPermission.values())
                        .setFlags(AclEntryFlag.DIRECTORY_INHERIT, AclEntryFlag.FILE_INHERIT)
                        .build())
                .toList());
    }

    /** Owner-only permissions, if the file system supports them. */
    static FileAttribute<?>[] ownerOnly(String rights) {
        boolean posix = FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
        return posix
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(rights))}
                : new FileAttribute<?>[0];
    }

    Path resolve(String name) {
        return root.resolve(name);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
