package org.hito.platform.layout;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.thymeleaf.context.IExpressionContext;
import org.thymeleaf.dialect.IDialect;
import org.thymeleaf.linkbuilder.StandardLinkBuilder;
import org.thymeleaf.spring6.SpringTemplateEngine;

/**
 * Supports deployment under a context path ({@code server.servlet.context-path}). Templates and code write paths without it,
 * and {@link LinkRewriter} adds it to each link once, while the page is rendered.
 */
@Configuration(proxyBeanMethods = false)
class PrefixedLinks {

    private static final int LAST = 1000;

    @Bean
    static IDialect linkPrefixDialect() {
        return new PostProcessorDialect(LinkRewriter.class, LAST);
    }

    @Bean
    SmartInitializingSingleton plainLinkExpressions(SpringTemplateEngine engine) {
        return () -> engine.setLinkBuilder(new PlainLinks());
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
