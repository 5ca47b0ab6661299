package org.hito.document.format;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSDocument;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSObject;
import org.apache.pdfbox.cos.COSObjectKey;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;
import org.apache.pdfbox.io.IOUtils;
import org.apache.pdfbox.io.RandomAccessRead;
import org.apache.pdfbox.io.RandomAccessStreamCache;
import org.apache.pdfbox.pdfparser.PDFObjectStreamParser;
import org.apache.pdfbox.pdfparser.PDFParser;
import org.apache.pdfbox.pdfparser.XrefTrailerResolver;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the objects of a PDF one at a time. PDFBox's own loader keeps every object that it has read and inflates
 * streams in the heap. This parser keeps only the cross-reference table and one object stream.
 */
final class PdfObjects extends PDFParser implements Closeable {

    private static final String LOCKED = "problem.file-pdf-locked";
    private static final int MAX_OBJECTS = 250_000;
    private static final int MANY_OBJECTS = 20_000;

    /** How many objects may be needed to read one, such as its object stream and that stream's length. */
    private static final int MAX_DEPENDENCIES = 10;

    private final Candidate pdf;
    private final PdfMeter meter;
    private final RandomAccessStreamCache decrypted;
    private boolean opened;
    private boolean damaged;
    private int objects;
    private int encryptedStrings;
    private int dependencies;
    private long objectStreamNumber = -1;
    private Map<COSObjectKey, COSBase> objectStream = Map.of();

    PdfObjects(Candidate pdf, Path file) throws IOException {
        this(pdf, new PdfMeter(pdf), file);
    }

    private PdfObjects(Candidate pdf, PdfMeter meter, Path file) throws IOException {
        super(meter.open(file));
        this.pdf = pdf;
        this.meter = meter;
        this.decrypted = IOUtils.createTempFileOnlyStreamCache().create();
        this.document = new ForgetfulDocument();
        this.xrefTrailerResolver = new XrefTrailerResolver() {
            @Override
            public void setXRef(COSObjectKey key, long offset) {
                countObject();
                super.setXRef(key, offset);
            }
        };
    }

    /** Reads the cross-reference table, or rebuilds it as viewers do, and returns the trailer. */
    COSDictionary open() throws IOException {
        parse();
        opened = true;
        meter.restart();
        if (document.getXrefTable().size() > MAX_OBJECTS) {
            throw pdf.tooComplex();
        }
        return document.getTrailer();
    }

    /** The objects of the cross-reference table. Those of one object stream follow each other. */
    List<COSObjectKey> keys() {
        return document.getXrefTable().entrySet().stream()
                .sorted(Comparator.comparing(Map.Entry::getValue))
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean isListed(COSObjectKey key) {
        return document.getXrefTable().containsKey(key);
    }

    /** The caller must no longer hold the previous object. Returns null if the object is missing or damaged. */
    @Nullable
    COSBase read(COSObjectKey key) {
        meter.restart();
        return new COSObject(key, this).getObject();
    }

    /** Whether an object could not be read. */
    boolean isDamaged() {
        return damaged;
    }

    void countObject() {
        if (++objects > MAX_OBJECTS) {
            throw pdf.tooComplex();
        }
        if (objects > MANY_OBJECTS) {
            pdf.inspection().reserveMemory();
        }
    }

    /** A certificate or a rights management server locks a file just as a password does. */
    @Override
    protected COSDictionary retrieveTrailer() throws IOException {
        try {
            return super.retrieveTrailer();
        } catch (InvalidPasswordException locked) {
            throw pdf.refused(LOCKED);
        } catch (IOException | NoClassDefFoundError failure) {
            // PDFBox needs an optional library for certificates.
            COSDictionary encryption = document.getTrailer() == null ? null : document.getEncryptionDictionary();
            if (encryption != null && !"Standard".equals(encryption.getNameAsString(COSName.FILTER))) {
                throw pdf.refused(LOCKED);
            }
            throw failure;
        }
    }

    /** PDFBox remembers every string that it has decrypted. */
    @Override
    protected @Nullable COSBase parseDirObject() throws IOException {
        COSBase value = super.parseDirObject();
        if (securityHandler != null && value instanceof COSString && ++encryptedStrings > MAX_OBJECTS) {
            throw pdf.tooComplex();
        }
        return value;
    }

    @Override
    protected synchronized @Nullable COSBase parseObjectDynamically(COSObjectKey key, boolean uncompressed)
            throws IOException {
        try {
            if (++dependencies > MAX_DEPENDENCIES) {
                throw new IOException("An object depends on itself");
            }
            return super.parseObjectDynamically(key, uncompressed);
        } catch (IOException unreadable) {
            damaged = true;
            throw unreadable;
        } finally {
            dependencies--;
        }
    }

    @Override
    protected @Nullable COSBase parseObjectStreamObject(long number, COSObjectKey key) throws IOException {
        if (!opened) {
            return super.parseObjectStreamObject(number, key);
        }
        if (number != objectStreamNumber) {
            objectStream = Map.of();
            objectStreamNumber = number;
            if (!(parseObjectDynamically(getObjectKey(number, 0), true) instanceof COSStream stream)) {
                throw new IOException("An object stream is missing");
            }
            objectStream = new PDFObjectStreamParser(stream, document).parseAllObjects();
            // Reading the stream may have needed an object of another one.
            objectStreamNumber = number;
        }
        return objectStream.get(key);
    }

    @Override
    public void close() {
        IOUtils.closeQuietly(source);
        IOUtils.closeQuietly(decrypted);
        meter.close();
    }

    /** Once the file is open, an object lives only as long as the reference through which it was read. */
    private final class ForgetfulDocument extends COSDocument {

        ForgetfulDocument() {
            super(PdfObjects.this);
        }

        @Override
        public COSObject getObjectFromPool(COSObjectKey key) {
            return opened ? new COSObject(key, PdfObjects.this) : super.getObjectFromPool(key);
        }

        /** PDFBox decodes object streams and cross-reference streams through {@code createView}. */
        @Override
        public COSStream createCOSStream(COSDictionary dictionary, long start, long length) throws IOException {
            COSStream stream = new COSStream(decrypted, createRandomAccessReadView(start, length)) {
                @Override
                public RandomAccessRead createView() throws IOException {
                    return meter.open(PdfStreams.decode(this, pdf.label(), pdf.inspection()));
                }
            };
            stream.addAll(dictionary);
            stream.setKey(dictionary.getKey());
            return stream;
        }
    }
}
