package org.hito.spreadsheet.file;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.IOException;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Streams an XML part of an archive. Namespaces are ignored, so strict and transitional OOXML look alike. */
final class XmlPart {

    private static final int MAX_DEPTH = 100;
    private static final XMLInputFactory FACTORY = new InputFactoryImpl();

    static {
        FACTORY.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        FACTORY.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    }

    /** Called at the start of an element. Elements that it reads itself are not visited again. */
    interface Visitor {
        void visit(XmlPart element) throws XMLStreamException;
    }

    private final TokenLimitInputStream input;
    private final XMLStreamReader xml;
    private final WorkbookBuilder book;
    private final long size;
    private int depth;

    private XmlPart(TokenLimitInputStream input, WorkbookBuilder book, long size) throws XMLStreamException {
        this.input = input;
        this.size = size;
        this.xml = FACTORY.createXMLStreamReader(input);
        this.book = book;
    }

    static void read(ZipFile zip, String path, WorkbookBuilder book, Visitor visitor)
            throws IOException, XMLStreamException {
        ZipArchiveEntry entry = ExcelPackage.entry(zip, path);
        if (entry == null) {
            throw book.rejected(SheetReader.BROKEN);
        }
        try (TokenLimitInputStream in = new TokenLimitInputStream(zip.getInputStream(entry), book)) {
            new XmlPart(in, book, entry.getSize()).descendants(visitor);
        }
    }

    double fractionRead() {
        return (double) xml.getLocation().getCharacterOffset() / size;
    }

    String name() {
        return xml.getLocalName();
    }

    /** Empty if the element does not have the attribute. */
    String attribute(String name) {
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            if (xml.getAttributeLocalName(i).equals(name)) {
                return xml.getAttributeValue(i);
            }
        }
        return "";
    }

    int number(String name, int otherwise) {
        String value = attribute(name);
        return value.isEmpty() ? otherwise : Math.toIntExact(Long.parseUnsignedLong(value));
    }

    boolean flag(String name) {
        String value = attribute(name);
        return value.equals("1") || value.equals("true");
    }

    void descendants(Visitor visitor) throws XMLStreamException {
        content(null, visitor);
    }

    void skip() throws XMLStreamException {
        descendants(it -> {});
    }

    void appendText(StringBuilder text) throws XMLStreamException {
        content(text, it -> {});
    }

    /** Reads to the end of the current element, visiting its descendants and appending its text. */
    void content(@Nullable StringBuilder text, Visitor visitor) throws XMLStreamException {
        int start = depth;
        while (depth >= start && xml.hasNext()) {
            input.nextToken();
            switch (xml.next()) {
                case XMLStreamReader.START_ELEMENT -> {
                    if (++depth > MAX_DEPTH) {
                        throw book.rejected(SheetReader.BROKEN);
                    }
                    visitor.visit(this);
                }
                case XMLStreamReader.END_ELEMENT -> depth--;
                case XMLStreamReader.CHARACTERS, XMLStreamReader.CDATA -> {
                    if (text != null) {
                        book.checkLength((long) text.length() + xml.getTextLength(), WorkbookBuilder.LONGEST_TEXT);
                        text.append(xml.getText());
                    }
                }
                case XMLStreamReader.ENTITY_REFERENCE -> throw book.rejected(SheetReader.BROKEN);
                default -> {}
            }
        }
    }
}
