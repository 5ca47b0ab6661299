package org.hito.platform.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.dhatim.fastexcel.Workbook;
import org.hito.platform.Rendering;

/** Writes workbooks within the bound of {@link Rendering}. */
public final class Workbooks {

    /** Adds the sheets. */
    public interface Content {
        void addTo(Workbook workbook) throws IOException;
    }

    /** Starts a download. Until then, a failure can still be answered with an error page. */
    public interface Download {
        OutputStream start() throws IOException;
    }

    private Workbooks() {}

    public static byte[] bytes(Content content) {
        return write(new ByteArrayOutputStream(), content).toByteArray();
    }

    /** For a workbook of any size. It goes through a temporary file, and the download starts when that is complete. */
    public static void send(Download download, Content content) throws IOException {
        Path file = Files.createTempFile("hito-workbook", ".xlsx");
        try (OutputStream out = Files.newOutputStream(file)) {
            write(out, content);
            Files.copy(file, download.start());
        } finally {
            Files.delete(file);
        }
    }

    private static <T extends OutputStream> T write(T out, Content content) {
        return Rendering.run(() -> {
            try (Workbook workbook = new Workbook(out, "Hito", "1.0")) {
                content.addTo(workbook);
            }
            return out;
        });
    }
}
