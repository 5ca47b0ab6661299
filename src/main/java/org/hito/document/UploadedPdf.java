package org.hito.document;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSDocument;
import org.apache.pdfbox.cos.COSInputStream;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSObject;
import org.apache.pdfbox.cos.COSObjectKey;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;
import org.apache.pdfbox.filter.DecodeOptions;
import org.apache.pdfbox.io.IOUtils;
import org.apache.pdfbox.io.RandomAccessRead;
import org.apache.pdfbox.io.RandomAccessStreamCache;
import org.apache.pdfbox.pdfparser.PDFParser;
import org.apache.pdfbox.pdfparser.XrefTrailerResolver;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.TooLarge;
import org.jspecify.annotations.Nullable;

/**
 * PDFBox's parser with limits of memory and time, which PDFBox itself lacks. Open every uploaded PDF with it. Objects are
 * read when they are first used, so any use of the parsed document may throw {@link TooLarge}.
 * Parsing a locked file throws {@link WrongFileType}.
 */
public final class UploadedPdf extends PDFParser implements Closeable {

    public static final Duration MAX_TIME = Duration.ofSeconds(30);

    private static final String LOCKED = "problem.file-pdf-locked";
    private static final int BYTES_PER_OBJECT = 128;

    private final String name;
    private final PdfMeter meter;
    private final RandomAccessStreamCache decrypted;
    private boolean damaged;

    public UploadedPdf(String name, Path file, Duration maxTime) throws IOException {
        this(name, file, new PdfMeter(name, maxTime));
    }

    private UploadedPdf(String name, Path file, PdfMeter meter) throws IOException {
        super(meter.open(file));
        this.name = name;
        this.meter = meter;
        this.decrypted = IOUtils.createTempFileOnlyStreamCache().create();
        this.document = new MeteredDocument();
        this.xrefTrailerResolver = new XrefTrailerResolver() {
            @Override
            public void setXRef(COSObjectKey key, long offset) {
                meter.charge(BYTES_PER_OBJECT);
                super.setXRef(key, offset);
            }
        };
    }

    /** Whether an object was needed and could not be read. PDFBox then goes on without it, and a page may be blank. */
    public boolean isDamaged() {
        return damaged;
    }

    /** Throws {@link WrongFileType} unless the file has a first page and needs no password. */
    void requireOpens() {
        try {
            parse().getPage(0);
        } catch (ProblemException decided) {
            throw decided;
        } catch (IOException | RuntimeException | StackOverflowError malformed) {
            // PDFBox reports malformed and too deeply nested files in all three ways.
            throw new WrongFileType(OfficeFileValidator.OTHER, name);
        }
    }

    /** A certificate or a rights management server locks a file just as a password does. */
    @Override
    protected COSDictionary retrieveTrailer() throws IOException {
        try {
            return super.retrieveTrailer();
        } catch (InvalidPasswordException locked) {
            throw new WrongFileType(LOCKED, name);
        } catch (IOException | NoClassDefFoundError failure) {
            // PDFBox needs an optional library for certificates.
            COSDictionary encryption = document.getTrailer() == null ? null : document.getEncryptionDictionary();
            if (encryption != null && !"Standard".equals(encryption.getNameAsString(COSName.FILTER))) {
                throw new WrongFileType(LOCKED, name);
            }
            throw failure;
        }
    }

    /** A reference may lead nowhere, unless the file has also lost its trailer, as one that is cut off has. */
    @Override
    public @Nullable COSBase dereferenceCOSObject(COSObject reference) throws IOException {
        try {
            COSBase value = super.dereferenceCOSObject(reference);
            damaged |=
                    initialParseDone && value == null && !document.getTrailer().containsKey(COSName.SIZE);
            return value;
        } catch (IOException unreadable) {
            damaged = true;
            throw unreadable;
        }
    }

    /** Objects may overlap, so the size of the file does not limit their strings. */
    @Override
    protected @Nullable COSBase parseDirObject() throws IOException {
        long start = source.getPosition();
        COSBase value = super.parseDirObject();
        if (value instanceof COSString) {
            meter.charge(source.getPosition() - start);
        }
        return value;
    }

    /** PDFBox keeps every name that it has read in a static cache. Names in use stay valid without it. */
    @Override
    @SuppressWarnings("deprecation")
    public void close() {
        IOUtils.closeQuietly(document);
        IOUtils.closeQuietly(source);
        IOUtils.closeQuietly(decrypted);
        COSName.clearResources();
    }

    private final class MeteredDocument extends COSDocument {

        MeteredDocument() {
            super(UploadedPdf.this);
        }

        @Override
        public COSStream createCOSStream(COSDictionary dictionary, long start, long length) throws IOException {
            // A stream stays on disk, but overlapping ones must not fill the disk when they are copied.
            meter.charge(Math.max(0, length / 8));
            COSStream stream = new COSStream(decrypted, createRandomAccessReadView(start, length)) {
                @Override
                public RandomAccessRead createView() throws IOException {
                    return meter.decode(this);
                }

                /** Only PDFBox can create the result, so the stream is first decoded within the limits. */
                @Override
                public COSInputStream createInputStream(DecodeOptions options) throws IOException {
                    meter.decode(this).close();
                    return super.createInputStream(options);
                }
            };
            stream.addAll(dictionary);
            stream.setKey(dictionary.getKey());
            return stream;
        }
    }
}
