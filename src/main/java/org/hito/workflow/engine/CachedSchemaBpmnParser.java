package org.hito.workflow.engine;

import java.net.URL;
import java.util.Objects;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import javax.xml.validation.Schema;
import javax.xml.validation.SchemaFactory;
import org.camunda.bpm.engine.impl.bpmn.deployer.BpmnDeployer;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.xml.sax.SAXException;

/**
 * A BPMN parser that loads the XML schema once. The engine's own parser reloads it for each model, which takes longer than
 * parsing the model.
 */
final class CachedSchemaBpmnParser extends BpmnParser {

    private static final Schema BPMN = schema();

    private CachedSchemaBpmnParser(BpmnParser engines, ProcessEngineConfigurationImpl engine) {
        super(engines.getExpressionManager(), engine.getBpmnParseFactory());
        setParseListeners(engines.getParseListeners());
    }

    static void installIn(ProcessEngineConfigurationImpl engine) {
        engine.getDeployers().stream()
                .filter(BpmnDeployer.class::isInstance)
                .map(BpmnDeployer.class::cast)
                .forEach(it -> it.setBpmnParser(new CachedSchemaBpmnParser(it.getBpmnParser(), engine)));
    }

    /** Clears the schema location: the engine would load it, and Java rejects it alongside a preloaded schema. */
    @Override
    public BpmnParse createParse() {
        BpmnParse parse = super.createParse();
        parse.setSchemaResource(null);
        return parse;
    }

    @Override
    protected void enableSchemaValidation(boolean enable) {
        // The engine's setting would affect all parsers of this thread; this parser has its own factory.
    }

    @Override
    protected SAXParser getSaxParser() throws ParserConfigurationException, SAXException {
        SAXParserFactory factory = SAXParserFactory.newInstance();
        setXxeProcessing(factory);
        factory.setNamespaceAware(true);
        factory.setFeature(NAMESPACE_PREFIXES, true);
        factory.setSchema(BPMN);
        return factory.newSAXParser();
    }

    private static Schema schema() {
        URL place = Objects.requireNonNull(BpmnParser.class.getClassLoader().getResource(BPMN_20_SCHEMA_LOCATION));
        try {
            return SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI).newSchema(place);
        } catch (SAXException e) {
            throw new IllegalStateException("The schema of BPMN cannot be read", e);
        }
    }
}
