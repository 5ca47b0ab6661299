package org.hito.platform.layout;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.thymeleaf.dialect.IDialect;

/** Registers the {@link WordSymbolRewriter}. */
@Configuration(proxyBeanMethods = false)
class WordSymbolConfiguration {

    @Bean
    static IDialect wordSymbolDialect() {
        return new PostProcessorDialect(WordSymbolRewriter.class, 500);
    }
}
