package org.hito.spreadsheet.upload;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.file.FileNames;
import org.hito.spreadsheet.file.CellBudget;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.table.Workbook;
import org.jspecify.annotations.Nullable;
import org.springframework.web.multipart.MultipartFile;

/** A file in memory. Pasted text has an empty name. */
public record UploadedFile(String name, byte[] content) {

    /** Call this before a transaction begins, because it may wait for memory. Inputs without a chosen file are skipped. */
    public static List<UploadedFile> of(@Nullable List<MultipartFile> files) {
        return Stream.ofNullable(files)
                .flatMap(List::stream)
                .filter(it -> !it.isEmpty() || !nameOf(it).isEmpty())
                .map(UploadedFile::of)
                .toList();
    }

    public static UploadedFile of(MultipartFile file) {
        try {
            return new UploadedFile(FileNames.safe(nameOf(file)), file.getBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static UploadedFile pasted(String text) {
        return new UploadedFile("", text.getBytes(StandardCharsets.UTF_8));
    }

    public Workbook open(SheetReader reader) {
        return open(reader, new CellBudget());
    }

    Workbook open(SheetReader reader, CellBudget used) {
        return name.isEmpty()
                ? reader.paste(new String(content, StandardCharsets.UTF_8))
                : reader.open(name, content, used);
    }

    static String names(List<UploadedFile> files) {
        return files.stream().map(UploadedFile::name).collect(Collectors.joining(", "));
    }

    private static String nameOf(MultipartFile file) {
        return Objects.requireNonNullElse(file.getOriginalFilename(), "");
    }
}
