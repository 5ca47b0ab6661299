package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

@HitoTest
class ResponseValidationTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            201 | application/json         | {"items":[],"next":null}   | the status is not one of
            200 | text/html                | <p>                        | the content type text/html
            200 | application/json         | {"items":[]}               | required property 'next'
            200 | application/json         | {"items":null,"next":null} | /items: null found, array expected
            200 | application/json         | {"items":[{"id":1}]}       | /items/0/id: integer found
            200 | application/json         | {"items":                  | the body is not JSON
            503 | application/problem+json | {}                         | required property 'detail'
            """)
    void anInvalidResponseFailsTheTest(int status, String type, String body, String message) throws Exception {
        MockHttpServletResponse received = new MockHttpServletResponse();

        new ResponseValidation()
                .doFilter(new MockHttpServletRequest("GET", "/api/tasks"), received, (request, response) -> {
                    ((HttpServletResponse) response).setStatus(status);
                    response.setContentType(type);
                    response.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
                });

        assertThatThrownBy(ResponseValidation::failOnViolations)
                .hasMessageContainingAll("GET /api/tasks returned " + status, message);
        assertThat(received.getContentAsString()).isEqualTo(body);
    }
}
