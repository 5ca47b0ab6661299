package org.hito.spreadsheet.file;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** An input stream that stops an XML or HTML parser before it buffers a huge text, comment or attribute. */
final class TokenLimitInputStream extends FilterInputStream {

    private static final int MAX_BYTES = 2 << 20;

    private final WorkbookBuilder book;
    private int bytes;

    TokenLimitInputStream(InputStream in, WorkbookBuilder book) {
        super(in);
        this.book = book;
    }

    void nextToken() {
        bytes = 0;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int read = super.read(buffer, offset, length);
        bytes += Math.max(0, read);
        if (bytes > MAX_BYTES) {
            throw book.cellTooLong(WorkbookBuilder.LONGEST_TEXT);
        }
        return read;
    }
}
