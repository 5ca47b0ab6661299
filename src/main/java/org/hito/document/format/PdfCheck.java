package org.hito.document.format;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSObject;
import org.apache.pdfbox.cos.COSObjectKey;
import org.apache.pdfbox.cos.COSStream;
import org.hito.platform.file.TextScan;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.FileSystemResource;

/** Checks that a PDF opens without a password, runs nothing and has only acceptable attachments. It visits every object. */
public final class PdfCheck {

    public static final String PROGRAM = "problem.file-acts";

    /** The keystroke and format triggers, which only form fields have. */
    private static final Set<COSName> FIELD_TRIGGERS = Set.of(COSName.K, COSName.F);

    private static final List<COSName> FILE_NAMES =
            List.of(COSName.UF, COSName.F, COSName.DOS, COSName.MAC, COSName.UNIX);

    /** The highest object number that the PDF standard allows. */
    private static final int MAX_NUMBER = 8_388_607;

    private static final int MAX_PAGE_TREE_DEPTH = 100;

    private final Candidate pdf;
    private final PdfObjects objects;
    private final List<Candidate> attachments;
    private final Deque<COSObjectKey> queue = new ArrayDeque<>();
    private final Set<COSObjectKey> unlisted = new HashSet<>();

    /** The numbers of the objects that are format scripts, and of those that anything but a field's trigger refers to. */
    private final BitSet formatScripts = new BitSet();

    private final BitSet usedElsewhere = new BitSet();
    private boolean damaged;

    private PdfCheck(Candidate pdf, PdfObjects objects, List<Candidate> attachments) {
        this.pdf = pdf;
        this.objects = objects;
        this.attachments = attachments;
    }

    /** Returns whether the whole file could be parsed. Throws if what could be parsed is not acceptable. */
    public static boolean inspect(Candidate pdf, TextScan bytes, Candidate.Check check) throws IOException {
        Path file = pdf.file();
        if (!bytes.head().startsWith("%PDF-") || wrapsAnotherFile(bytes.head(), tail(file))) {
            throw pdf.damaged();
        }
        List<Candidate> attachments = new ArrayList<>();
        boolean whole = parse(pdf, file, attachments);
        // The parser has been released, so that the memory of nested PDFs does not add up.
        for (Candidate attachment : attachments) {
            check.require(attachment);
        }
        return whole;
    }

    /** Looks outside the streams only, whose bytes may spell anything. */
    private static boolean wrapsAnotherFile(String head, String tail) {
        String start = head.contains("stream") ? head.substring(0, head.indexOf("stream")) : head;
        String end = tail.substring(Math.max(0, tail.lastIndexOf("endstream")));
        return (tail.length() == TextScan.TAIL && !tail.contains("%%EOF"))
                || (start + end).toLowerCase(Locale.ROOT).contains("<html")
                || end.contains("PK\u0005\u0006");
    }

    /** The last bytes, without the zeros and spaces with which some scanners pad their files. */
    private static String tail(Path file) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            long end = in.length();
            while (true) {
                byte[] block = new byte[(int) Math.min(end, TextScan.TAIL)];
                in.seek(end - block.length);
                in.readFully(block);
                int length = block.length;
                while (length > 0 && (block[length - 1] == 0 || Character.isWhitespace(block[length - 1]))) {
                    length--;
                }
                if (length == block.length) {
                    return new String(block, StandardCharsets.ISO_8859_1);
                }
                end -= block.length - length;
            }
        }
    }

    private static boolean parse(Candidate pdf, Path file, List<Candidate> attachments) throws IOException {
        try (PdfObjects objects = new PdfObjects(pdf, file)) {
            PdfCheck check = new PdfCheck(pdf, objects, attachments);
            check.attempt(check::visitAll);
            return !check.damaged && !objects.isDamaged();
        }
    }

    private void visitAll() throws IOException {
        COSDictionary trailer = objects.open();
        queue.addAll(objects.keys());
        attempt(() -> damaged |= !hasPage(trailer));
        attempt(() -> visit(trailer, false));
        while (!queue.isEmpty()) {
            COSObjectKey key = queue.remove();
            // One damaged object must not hide a script in the next.
            attempt(() -> visitObject(key));
        }
        if (formatScripts.intersects(usedElsewhere)) {
            throw pdf.refused(PROGRAM);
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private void attempt(Step step) {
        try {
            step.run();
        } catch (ProblemException | UncheckedIOException decided) {
            throw decided;
        } catch (IOException | RuntimeException | StackOverflowError malformed) {
            // PDFBox reports malformed and too deeply nested files in all three ways.
            damaged = true;
        }
    }

    private static boolean hasPage(COSDictionary trailer) {
        COSBase node = trailer.getCOSDictionary(COSName.ROOT).getDictionaryObject(COSName.PAGES);
        for (int depth = 0; depth < MAX_PAGE_TREE_DEPTH && node instanceof COSDictionary parent; depth++) {
            COSArray kids = parent.getCOSArray(COSName.KIDS);
            if (kids == null || kids.size() == 0) {
                return COSName.PAGE.equals(parent.getCOSName(COSName.TYPE));
            }
            node = kids.getObject(0);
        }
        return false;
    }

    private void visitObject(COSObjectKey key) throws IOException {
        COSBase object = objects.read(key);
        if (object instanceof COSDictionary dictionary && PdfActions.isScript(dictionary)) {
            formatScripts.set(number(key));
        }
        // Where a script of its own is used is known only at the end.
        visit(object, object instanceof COSDictionary);
    }

    /** @param onField whether the value may be a format script */
    private void visit(@Nullable COSBase value, boolean onField) throws IOException {
        if (value instanceof COSObject reference) {
            follow(reference.getKey(), onField);
        } else if (value instanceof COSArray array) {
            for (COSBase element : array) {
                visit(element, false);
            }
        } else if (value instanceof COSDictionary dictionary) {
            if (PdfActions.isActive(dictionary)
                    || (PdfActions.isScript(dictionary) && !(onField && PdfActions.onlyFormats(dictionary, pdf)))) {
                throw pdf.refused(PROGRAM);
            }
            collectAttachments(dictionary);
            for (Map.Entry<COSName, COSBase> entry : dictionary.entrySet()) {
                visit(entry.getValue(), FIELD_TRIGGERS.contains(entry.getKey()));
            }
        }
    }

    /** Viewers search the file for an object that the cross-reference table does not list. */
    private void follow(@Nullable COSObjectKey key, boolean onField) {
        if (key == null) {
            return;
        }
        if (!onField) {
            usedElsewhere.set(number(key));
        }
        if (!objects.isListed(key) && unlisted.add(key)) {
            objects.countObject();
            queue.add(key);
        }
    }

    private static int number(COSObjectKey key) {
        return (int) Math.min(key.getNumber(), MAX_NUMBER);
    }

    /** A file specification has a name and a stream for each of several systems, which are usually the same. */
    private void collectAttachments(COSDictionary specification) throws IOException {
        COSDictionary streams = specification.getCOSDictionary(COSName.EF);
        if (streams == null) {
            return;
        }
        List<String> names = FILE_NAMES.stream()
                .map(it -> specification.getString(it, ""))
                .filter(it -> !it.isBlank())
                .toList();
        Set<COSObjectKey> seen = new HashSet<>();
        for (COSName system : streams.keySet()) {
            if (streams.getDictionaryObject(system) instanceof COSStream stream && seen.add(stream.getKey())) {
                collectAttachment(stream, names.isEmpty() ? List.of("") : names);
            }
        }
    }

    private void collectAttachment(COSStream stream, List<String> names) throws IOException {
        pdf.inspection().countPart();
        FileSystemResource content =
                new FileSystemResource(PdfStreams.decode(stream, pdf.labelOf(names.get(0)), pdf.inspection()));
        Set<String> extensions = new HashSet<>();
        for (String name : names) {
            Candidate named = pdf.inside(name, content);
            if (!named.isEmpty() && extensions.add(named.extension())) {
                attachments.add(named);
            }
        }
    }
}
