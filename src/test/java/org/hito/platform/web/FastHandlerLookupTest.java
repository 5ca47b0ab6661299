package org.hito.platform.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.net.URI;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Checks that a path's handler is found however the path is spelt, and that a path that only looks similar has none. */
@HitoTest
class FastHandlerLookupTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping handlers;

    @Test
    void replacesTheDefaultHandlerMapping() {
        assertThat(handlers.getClass().getEnclosingClass()).isEqualTo(FastHandlerLookup.class);
    }

    @ParameterizedTest
    @CsvSource({
        "/api/forms/register-initiative, 200",
        "/%61pi/f%6Frms/register-initiative, 200",
        "/api/forms, 404",
        "/api/forms/, 404",
        "/api/forms/register-initiative/, 404",
        "/api/form/register-initiative, 404"
    })
    void matchesExactAndPercentEncodedPathsOnly(String path, int expected) throws Exception {
        mvc.perform(get(URI.create(path)).with(as.person("director"))).andExpect(status().is(expected));
    }
}
