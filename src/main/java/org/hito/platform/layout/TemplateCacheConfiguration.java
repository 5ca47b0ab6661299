package org.hito.platform.layout;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.thymeleaf.cache.StandardCacheManager;
import org.thymeleaf.spring6.SpringTemplateEngine;

/**
 * Enlarges Thymeleaf's caches to fit every template, fragment and expression. The default is 500 expressions and Hito has
 * twelve times as many, so each page parsed again what the previous one had evicted. Entries are still evicted when memory
 * is low. A cached expression is compiled only if the types that it reads are public.
 */
@Configuration(proxyBeanMethods = false)
class TemplateCacheConfiguration {

    private static final int TEMPLATES = 2_000;
    private static final int EXPRESSIONS = 20_000;

    @Bean
    SmartInitializingSingleton roomForAllTemplates(SpringTemplateEngine engine) {
        return () -> {
            StandardCacheManager kept = new StandardCacheManager();
            kept.setTemplateCacheMaxSize(TEMPLATES);
            kept.setExpressionCacheMaxSize(EXPRESSIONS);
            engine.setCacheManager(kept);
        };
    }
}
