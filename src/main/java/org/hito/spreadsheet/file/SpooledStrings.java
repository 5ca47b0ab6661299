package org.hito.spreadsheet.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/** Stores the texts of a large workbook in a file. Only their offsets are in memory. */
final class SpooledStrings implements StringTable {

    private final FileChannel file;
    private final OutputStream out;
    private final WorkbookBuilder book;
    private int[] offsets = new int[1024];
    private int size;

    SpooledStrings(FileChannel file, WorkbookBuilder book) {
        this.file = file;
        this.out = new BufferedOutputStream(Channels.newOutputStream(file));
        this.book = book;
    }

    @Override
    public void add(String text) {
        book.countCells(1);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (++size == offsets.length) {
            offsets = Arrays.copyOf(offsets, size * 2);
        }
        offsets[size] = Math.addExact(offsets[size - 1], bytes.length);
        try {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String get(int index) {
        int start = offsets[Objects.checkIndex(index, size)];
        ByteBuffer bytes = ByteBuffer.allocate(offsets[index + 1] - start);
        try {
            out.flush();
            file.read(bytes, start);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new String(bytes.array(), StandardCharsets.UTF_8);
    }
}
