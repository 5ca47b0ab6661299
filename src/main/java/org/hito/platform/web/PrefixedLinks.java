package org.hito.platform.web;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.thymeleaf.context.IExpressionContext;
import org.thymeleaf.dialect.AbstractDialect;
import org.thymeleaf.dialect.IDialect;
import org.thymeleaf.dialect.IPostProcessorDialect;
import org.thymeleaf.linkbuilder.StandardLinkBuilder;
import org.thymeleaf.postprocessor.IPostProcessor;
import org.thymeleaf.postprocessor.PostProcessor;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templatemode.TemplateMode;

/**
 * Supports deployment under a context path ({@code server.servlet.context-path}). Templates and code write paths without it,
 * and {@link LinkRewriter} adds it to each link once, while the page is rendered.
 */
@Configuration(proxyBeanMethods = false)
class PrefixedLinks {

    private static final int LAST = 1000;

    @Bean
    static IDialect linkPrefixDialect() {
        return new Prefixing();
    }

    @Bean
    SmartInitializingSingleton plainLinkExpressions(SpringTemplateEngine engine) {
        return () -> engine.setLinkBuilder(new PlainLinks());
    }

    private static class Prefixing extends AbstractDialect implements IPostProcessorDialect {

        Prefixing() {
            super("hito-link-prefix");
        }

        @Override
        public int getDialectPostProcessorPrecedence() {
            return LAST;
        }

        @Override
        public Set<IPostProcessor> getPostProcessors() {
            return Set.of(new PostProcessor(TemplateMode.HTML, LinkRewriter.class, LAST));
        }
    }

    /** Makes {@code @{/people}} equal to {@code /people}. The context path is added later, once. */
    private static class PlainLinks extends StandardLinkBuilder {

        @Override
        protected String computeContextPath(
                IExpressionContext context, String base, @Nullable Map<String, Object> parameters) {
            return "";
        }
    }
}
