package org.hito.platform.download;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.dhatim.fastexcel.Workbook;
import org.hito.platform.print.Rendering;

/** Writes workbooks within the bound of {@link Rendering}. */
public final class Workbooks {

    /** Adds the sheets. */
    public interface Content {
        void addTo(Workbook workbook) throws IOException;
    }

    private Workbooks() {}

    public static byte[] bytes(Content content) {
        return write(new ByteArrayOutputStream(), content).toByteArray();
    }

    /** For a workbook of any size. */
    public static void send(Rendering.Download download, Content content) throws IOException {
        Rendering.send(download, out -> write(out, content));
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
