package org.hito.modelling.release;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.hito.platform.problem.BadInput;
import org.hito.workflow.region.RegionFolder;

/** Reads and writes ZIP archives of model files, in memory. */
public final class ReleaseArchive {

    private ReleaseArchive() {}

    public static byte[] write(Map<String, byte[]> files) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static boolean isArchive(byte[] content) {
        return content.length > 1 && content[0] == 'P' && content[1] == 'K';
    }

    /** Passes on each file that matters. A file is cut one byte above its limit, whatever size the archive declares. */
    static void read(byte[] archive, BiConsumer<String, byte[]> files) {
        try (ZipFile zip = ZipFile.builder().setByteArray(archive).get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                String path = entry.getName().replace('\\', '/').replaceFirst("^\\./", "");
                if (List.of(path.split("/")).contains("..")) {
                    throw new BadInput("problem.model-release-file-name", path);
                }
                if (!path.isEmpty() && !path.endsWith("/") && !RegionFolder.isIgnored(path)) {
                    files.accept(path, content(zip, entry));
                }
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new BadInput("problem.model-release-archive");
        }
    }

    private static byte[] content(ZipFile zip, ZipArchiveEntry entry) throws IOException {
        if (entry.getMethod() != ZipEntry.STORED && entry.getMethod() != ZipEntry.DEFLATED) {
            throw new ZipException("Unsupported compression method");
        }
        try (InputStream stream = zip.getInputStream(entry)) {
            byte[] content = stream.readNBytes(ReleaseFiles.MAX_FILE_BYTES + 1);
            CRC32 checksum = new CRC32();
            checksum.update(content);
            if (content.length <= ReleaseFiles.MAX_FILE_BYTES && checksum.getValue() != entry.getCrc()) {
                throw new ZipException("Wrong checksum");
            }
            return content;
        }
    }
}
