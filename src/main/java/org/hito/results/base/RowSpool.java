package org.hito.results.base;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** Rows of short texts in a compressed temporary file, which is deleted when the spool is closed or the process ends. */
final class RowSpool implements AutoCloseable {

    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    private final FileChannel file;
    private final DeflaterOutputStream compressed;
    private final DataOutputStream out;
    private int rows;
    private int width;

    RowSpool() {
        try {
            file = FileChannel.open(
                    Files.createTempFile("hito-extract", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        compressed = new DeflaterOutputStream(Channels.newOutputStream(file), deflater);
        out = new DataOutputStream(new BufferedOutputStream(compressed));
    }

    /** All rows have the same number of cells. None can be added after the first {@link #forEach}. */
    void add(List<String> cells) {
        try {
            for (String cell : cells) {
                out.writeUTF(cell);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        width = cells.size();
        rows++;
    }

    void forEach(Consumer<List<String>> action) {
        Inflater inflater = new Inflater();
        try {
            out.flush();
            compressed.finish();
            DataInputStream in = new DataInputStream(new BufferedInputStream(
                    new InflaterInputStream(Channels.newInputStream(file.position(0)), inflater)));
            for (int row = 0; row < rows; row++) {
                List<String> cells = new ArrayList<>(width);
                while (cells.size() < width) {
                    cells.add(in.readUTF());
                }
                action.accept(cells);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            inflater.end();
        }
    }

    @Override
    public void close() {
        deflater.end();
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
