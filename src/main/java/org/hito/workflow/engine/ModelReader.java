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
 * Reads models and holds them against the schema of BPMN as the engine does, which for each model reads that schema anew: it takes
 * longer than the model. Here it is read once.
 */
final class ModelReader extends BpmnParser {

    private static final Schema BPMN = schema();

    private ModelReader(BpmnParser engines, ProcessEngineConfigurationImpl engine) {
        super(engines.getExpressionManager(), engine.getBpmnParseFactory());
        setParseListeners(engines.getParseListeners());
    }

    static void giveTo(ProcessEngineConfigurationImpl engine) {
        engine.getDeployers().stream()
                .filter(BpmnDeployer.class::isInstance)
                .map(BpmnDeployer.class::cast)
                .forEach(it -> it.setBpmnParser(new ModelReader(it.getBpmnParser(), engine)));
    }

    /** Without a place of the schema, which the engine would read and Java refuses beside one that is ready. */
    @Override
    public BpmnParse createParse() {
        BpmnParse parse = super.createParse();
        parse.setSchemaResource(null);
        return parse;
    }

    @Override
    protected void enableSchemaValidation(boolean enable) {
        // what the engine would set here holds for all parsers of this thread; this one has a factory of its own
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
