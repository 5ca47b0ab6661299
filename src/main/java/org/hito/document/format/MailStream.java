package org.hito.document.format;

import jakarta.mail.internet.SharedInputStream;
import jakarta.mail.util.SharedFileInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A mail on disk, or a section of it. Closing the whole mail closes the streams of all its sections, which Jakarta Mail
 * would leave open until they are garbage collected.
 */
final class MailStream extends FilterInputStream implements SharedInputStream {

    private final SharedInputStream shared;
    private final List<InputStream> sections = new ArrayList<>();
    private final MailStream whole;

    private MailStream(InputStream shared, @Nullable MailStream whole) {
        super(shared);
        this.shared = (SharedInputStream) shared;
        this.whole = whole == null ? this : whole;
    }

    static MailStream open(Path file) throws IOException {
        return new MailStream(new SharedFileInputStream(file.toFile()), null);
    }

    @Override
    public long getPosition() {
        return shared.getPosition();
    }

    @Override
    public InputStream newStream(long start, long end) {
        InputStream section = new MailStream(shared.newStream(start, end), whole);
        whole.sections.add(section);
        return section;
    }

    @Override
    public void close() throws IOException {
        for (InputStream section : sections) {
            section.close();
        }
        super.close();
    }
}
