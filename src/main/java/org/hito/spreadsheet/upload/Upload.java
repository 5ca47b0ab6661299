package org.hito.spreadsheet.upload;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.spreadsheet.mapping.Mapping;
import org.jspecify.annotations.Nullable;

/** The files of one upload and the mapping of their columns. */
public record Upload(UUID id, @Nullable UUID scope, List<UploadedFile> files, Mapping mapping) {

    public String fileName() {
        return UploadedFile.names(files);
    }

    /** The path of the page where the columns are corrected. */
    public static String columnsPath(UUID id) {
        return "/imports/columns/" + id;
    }

    /** Of each file, in the order of {@link #fileName}. */
    public String sha256() {
        return files.stream().map(it -> DigestUtils.sha256Hex(it.content())).collect(Collectors.joining(", "));
    }
}
