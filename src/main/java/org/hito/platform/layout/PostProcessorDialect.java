package org.hito.platform.layout;

import java.util.Set;
import org.thymeleaf.dialect.AbstractDialect;
import org.thymeleaf.dialect.IPostProcessorDialect;
import org.thymeleaf.engine.ITemplateHandler;
import org.thymeleaf.postprocessor.IPostProcessor;
import org.thymeleaf.postprocessor.PostProcessor;
import org.thymeleaf.templatemode.TemplateMode;

/** As a bean, this passes the output of every HTML template through a handler. */
public final class PostProcessorDialect extends AbstractDialect implements IPostProcessorDialect {

    private final Class<? extends ITemplateHandler> handler;
    private final int precedence;

    /**
     * @param handler a public class, because the template engine creates one for each page by reflection
     * @param precedence handlers with lower numbers run first
     */
    public PostProcessorDialect(Class<? extends ITemplateHandler> handler, int precedence) {
        super(handler.getSimpleName());
        this.handler = handler;
        this.precedence = precedence;
    }

    @Override
    public int getDialectPostProcessorPrecedence() {
        return precedence;
    }

    @Override
    public Set<IPostProcessor> getPostProcessors() {
        return Set.of(new PostProcessor(TemplateMode.HTML, handler, precedence));
    }
}
