package org.hito.command.refused;

import org.hito.platform.idempotency.HandlerTraits;
import org.hito.platform.layout.PostProcessorDialect;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.thymeleaf.dialect.IDialect;

/** Registers the interceptor and the post-processor. */
@Configuration(proxyBeanMethods = false)
class RefusedFormConfiguration implements WebMvcConfigurer {

    /** Before the context path is added to the forms' actions. */
    private static final int PRECEDENCE = 100;

    private final HandlerTraits traits;

    RefusedFormConfiguration(HandlerTraits traits) {
        this.traits = traits;
    }

    @Bean
    static IDialect refusedFormDialect() {
        return new PostProcessorDialect(RefusedFormRewriter.class, PRECEDENCE);
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        // after the interceptors that reject unreadable parameters and clean the others
        registry.addInterceptor(new PostedFormInterceptor(traits))
                .excludePathPatterns("/api/**")
                .order(1);
    }
}
