package org.hito.publication.open.web;

import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.filter.ShallowEtagHeaderFilter;

/** Adds ETags to the public pages, so that a client with a current copy gets 304 Not Modified. */
@Configuration(proxyBeanMethods = false)
class PublicEtagConfiguration {

    @Bean
    FilterRegistrationBean<ShallowEtagHeaderFilter> publicEtags() {
        ShallowEtagHeaderFilter tags = new ShallowEtagHeaderFilter();
        // The server would not compress a response with a strong ETag.
        tags.setWriteWeakETag(true);
        FilterRegistrationBean<ShallowEtagHeaderFilter> filter = new FilterRegistrationBean<>(tags);
        filter.addUrlPatterns("/public", "/public/*");
        return filter;
    }
}
