package org.hito.platform.print.word;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.lang3.StringUtils;
import org.apache.poi.ooxml.util.DocumentHelper;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.openxml4j.opc.PackageRelationship;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.print.Rendering;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.TooLarge;
import org.springframework.core.io.ByteArrayResource;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Opens an uploaded DOCX file within limits, and reads its text and tables. */
public final class WordReader {

    private static final long MAX_UNPACKED_BYTES = 60L << 20;

    /** The XML is held in memory, at many times its size. */
    private static final int MAX_XML_BYTES = 15 << 20;

    private static final String UNREADABLE = "problem.word-unreadable";

    private final String name;
    private int xmlBytes;

    private WordReader(String name) {
        this.name = name;
    }

    /** Throws a problem that names the file if it is no Word file, is damaged or is too large. */
    public static WordContent read(String name, byte[] file) {
        return Rendering.run(() -> new WordReader(name).open(file));
    }

    private WordContent open(byte[] file) throws IOException {
        OfficeFileValidator.rejectionReason(
                        name, new ByteArrayResource(file), OfficeFileValidator.DOCUMENT, MAX_UNPACKED_BYTES)
                .ifPresent(reason -> {
                    throw new BadInput(reason.equals(OfficeFileValidator.OTHER) ? UNREADABLE : reason, name);
                });
        try {
            OPCPackage office = OPCPackage.open(new ByteArrayInputStream(file));
            try {
                return read(office);
            } finally {
                office.revert();
            }
        } catch (ProblemException explained) {
            throw explained;
        } catch (IOException | InvalidFormatException | SAXException | RuntimeException | StackOverflowError _) {
            // The library reports a damaged file in all these ways.
            throw new BadInput(UNREADABLE, name);
        }
    }

    private WordContent read(OPCPackage office) throws IOException, InvalidFormatException, SAXException {
        PackagePart main =
                office.getPartsByContentType(WordFile.MEDIA_TYPE + ".main+xml").getFirst();
        WordMarkup markup = new WordMarkup();
        List<Element> margins = new ArrayList<>();
        for (PackageRelationship related : main.getRelationships()) {
            switch (StringUtils.substringAfterLast(related.getRelationshipType(), '/')) {
                case "hyperlink" ->
                    markup.addLink(related.getId(), related.getTargetURI().toString());
                case "comments", "footnotes", "endnotes" -> markup.addNotes(parse(main.getRelatedPart(related)));
                case "header", "footer" -> margins.add(parse(main.getRelatedPart(related)));
                default -> {}
            }
        }
        return markup.read(parse(main), margins);
    }

    private Element parse(PackagePart part) throws IOException, SAXException {
        try (InputStream in = part.getInputStream()) {
            byte[] xml = in.readNBytes(MAX_XML_BYTES - xmlBytes + 1);
            xmlBytes += xml.length;
            if (xmlBytes > MAX_XML_BYTES) {
                throw new TooLarge("problem.word-too-long", name);
            }
            return DocumentHelper.readDocument(new ByteArrayInputStream(xml)).getDocumentElement();
        }
    }
}
