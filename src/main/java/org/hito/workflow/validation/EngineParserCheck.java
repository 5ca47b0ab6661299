package org.hito.workflow.validation;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Objects;
import org.camunda.bpm.engine.ParseException;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.camunda.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.el.Expression;
import org.camunda.bpm.engine.impl.el.JuelExpressionManager;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;

/**
 * Validates a BPMN file with Camunda's own parser, without starting an engine, so that an accepted model can also be
 * deployed.
 */
final class EngineParserCheck extends StandaloneProcessEngineConfiguration {

    private EngineParserCheck() {
        setExpressionManager(new JuelExpressionManager() {
            @Override
            public Expression createExpression(String expression) {
                return super.createExpression(MemberCondition.rewrite(expression));
            }
        });
        setHistoryTimeToLive(ModelParse.TIME_TO_LIVE);
        initFormTypes();
        initFormFieldValidators();
    }

    static List<ModelFault> faults(String file, byte[] content) {
        EngineParserCheck settings = new EngineParserCheck();
        Context.setProcessEngineConfiguration(settings);
        try {
            new BpmnParser(settings.getExpressionManager(), ModelParse::new)
                    .createParse()
                    .sourceInputStream(new ByteArrayInputStream(content))
                    .deployment(new DeploymentEntity())
                    .name(file)
                    .execute();
            return List.of();
        } catch (ParseException rejected) {
            return rejected.getResorceReports().stream()
                    .flatMap(it -> it.getErrors().stream())
                    .map(it -> ModelFault.error(
                            file, Objects.toString(it.getMainElementId(), ""), "engine", it.getMessage()))
                    .toList();
        } catch (RuntimeException rejected) {
            return List.of(ModelFault.error(file, "", "engine", String.valueOf(rejected.getMessage())));
        } finally {
            Context.removeProcessEngineConfiguration();
        }
    }
}
