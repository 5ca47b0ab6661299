package org.hito.workflow.validation;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Parses an uploaded BPMN or DMN file as plain XML, without document types and with limited nesting. */
public final class ModelDom {

    private static final int MAX_DEPTH = 100;

    private ModelDom() {}

    /** @throws IllegalArgumentException if the content is not well-formed XML */
    public static Document parse(byte[] content) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setAttribute("jdk.xml.maxElementDepth", MAX_DEPTH);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(new ByteArrayInputStream(content));
        } catch (SAXException | IOException malformed) {
            throw new IllegalArgumentException("Unreadable XML", malformed);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }
}
