package org.hito.document.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Set;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.hito.platform.file.OfficeFileValidator;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.ext.DefaultHandler2;

/** Checks that an XML file is well-formed data: without a DTD, and not a web page or drawing that a browser would run. */
public final class XmlCheck extends DefaultHandler2 {

    private static final int MAX_DEPTH = 100;

    /** The parser keeps every distinct name in memory. */
    private static final int MAX_NAMES = 10_000;

    private static final Set<String> ACTIVE_NAMESPACES = Set.of(
            "http://www.w3.org/1999/xhtml", "http://www.w3.org/2000/svg", "http://www.w3.org/1999/XSL/Transform");

    private final Candidate file;
    private final Set<String> names = new HashSet<>();
    private int depth;

    private XmlCheck(Candidate file) {
        this.file = file;
    }

    public static void require(Candidate file) throws IOException {
        XmlCheck check = new XmlCheck(file);
        try (InputStream in = Files.newInputStream(file.fileToBuffer())) {
            check.parse(in);
        }
    }

    private void parse(InputStream in) {
        SAXParser parser = parser();
        try {
            parser.parse(in, this);
        } catch (SAXException | IOException malformed) {
            throw file.damaged();
        }
    }

    private SAXParser parser() {
        try {
            SAXParserFactory factory = SAXParserFactory.newDefaultNSInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            SAXParser parser = factory.newSAXParser();
            parser.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            parser.setProperty("http://xml.org/sax/properties/lexical-handler", this);
            // This class limits depth and names itself, and says so.
            parser.setProperty("jdk.xml.maxElementDepth", "0");
            parser.setProperty("jdk.xml.elementAttributeLimit", MAX_NAMES);
            // The JDK counts "&lt;" against these, and an invoice may hold another as escaped text.
            parser.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
            parser.setProperty("jdk.xml.totalEntitySizeLimit", "0");
            return parser;
        } catch (ParserConfigurationException | SAXException e) {
            throw new IllegalStateException("The XML parser of the JDK could not be configured", e);
        }
    }

    /** The parser calls this before it reads any declaration of the DTD. */
    @Override
    public void startDTD(String name, @Nullable String publicId, @Nullable String systemId) {
        throw file.refused("problem.file-dtd");
    }

    @Override
    public void processingInstruction(String target, String data) {
        count(target);
        // Word opens such a file, which may hold macros. Excel's XML spreadsheets cannot hold any.
        if (target.equals("mso-application") && !data.strip().equals("progid=\"Excel.Sheet\"")) {
            throw file.refused(OfficeFileValidator.OTHER);
        }
    }

    @Override
    public void startPrefixMapping(String prefix, String uri) {
        count(prefix);
        count(uri);
    }

    @Override
    public void startElement(String uri, String localName, String name, Attributes attributes) {
        boolean page = depth == 0 && (localName.equalsIgnoreCase("html") || localName.equalsIgnoreCase("svg"));
        if (page || ACTIVE_NAMESPACES.contains(uri)) {
            throw file.refused(OfficeFileValidator.OTHER);
        }
        if (++depth > MAX_DEPTH) {
            throw file.tooComplex();
        }
        count(name);
        for (int i = 0; i < attributes.getLength(); i++) {
            count(attributes.getQName(i));
        }
    }

    @Override
    public void endElement(String uri, String localName, String name) {
        depth--;
    }

    private void count(String name) {
        file.inspection().requireTime();
        if (names.add(name) && names.size() > MAX_NAMES) {
            throw file.tooComplex();
        }
    }
}
