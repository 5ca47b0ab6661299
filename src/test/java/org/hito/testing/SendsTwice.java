package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.platform.idempotency.Idempotency;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.boot.webmvc.test.autoconfigure.MockMvcBuilderCustomizer;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartHttpServletRequest;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.MvcResult;
import org.springframework.test.web.servlet.request.RequestPostProcessor;
import org.springframework.test.web.servlet.setup.ConfigurableMockMvcBuilder;
import org.springframework.test.web.servlet.setup.MockMvcConfigurer;
import org.springframework.web.context.WebApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes a test class send each of its API POSTs with an idempotency key, and repeat those that succeed. The repetition must get the first
 * response and write nothing, not even to the audit log. Use it with {@code @ExtendWith(SendsTwice.class)}; it needs no context of its own.
 */
public class SendsTwice implements BeforeEachCallback, AfterEachCallback {

    private static final Logger LOG = LoggerFactory.getLogger(SendsTwice.class);
    private static final String KEYED = SendsTwice.class.getName();
    private static final Set<String> SECRETS = Set.of("token", "secret", "path", "address");
    private static final Set<Object> OPERATIONS = ConcurrentHashMap.newKeySet();
    private static final ThreadLocal<Boolean> ACTIVE = ThreadLocal.withInitial(() -> false);

    @Override
    public void beforeEach(ExtensionContext context) {
        ACTIVE.set(true);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        ACTIVE.remove();
    }

    /** Whether this request of the running test should be sent twice. */
    public static boolean appliesTo(String method, String path) {
        return ACTIVE.get() && method.equals("POST") && path.startsWith("/api/");
    }

    /** Compares two bodies. The second may lack secrets. */
    public static void assertSameBody(String path, String first, String second) {
        if (!first.equals(second)) {
            JsonNode expected = JsonMapper.shared().readTree(first);
            SECRETS.forEach(name -> expected.findParents(name).forEach(it -> ((ObjectNode) it).remove(name)));
            assertThat(JsonMapper.shared().readTree(second)).as(path).isEqualTo(expected);
        }
        String operation = path.replaceAll("/[0-9a-f-]*[0-9][0-9a-f-]*(?=/|$)", "/*");
        if (OPERATIONS.add(operation)) {
            LOG.debug("Sent twice: {}", operation);
        }
    }

    /** Connects the extension to the shared {@code MockMvc}. */
    @TestComponent
    static class Hook implements MockMvcBuilderCustomizer, MockMvcConfigurer {

        private final ObjectProvider<MockMvc> mvc;

        Hook(ObjectProvider<MockMvc> mvc) {
            this.mvc = mvc;
        }

        @Override
        public void customize(ConfigurableMockMvcBuilder<?> builder) {
            builder.apply(this);
            builder.alwaysDo(this::repeat);
        }

        @Override
        public RequestPostProcessor beforeMockMvcCreated(
                ConfigurableMockMvcBuilder<?> builder, WebApplicationContext context) {
            return request -> {
                if (appliesTo(request.getMethod(), request.getRequestURI())
                        && request.getHeader(Idempotency.HEADER) == null) {
                    request.addHeader(Idempotency.HEADER, UUID.randomUUID().toString());
                    request.setAttribute(KEYED, true);
                }
                return request;
            };
        }

        private void repeat(MvcResult result) throws Exception {
            MockHttpServletRequest sent = result.getRequest();
            MockHttpServletResponse first = result.getResponse();
            if (sent.getAttribute(KEYED) == null || first.getStatus() >= 300) {
                return;
            }
            String path = sent.getRequestURI();
            List<Statements.Statement> statements = Statements.of(() -> {
                MockHttpServletResponse second = mvc.getObject()
                        .perform(context -> copy(sent))
                        .andReturn()
                        .getResponse();
                assertThat(second.getStatus()).as(path).isEqualTo(first.getStatus());
                assertThat(second.getHeader(Idempotency.REPLAYED)).as(path).isEqualTo("true");
                assertThat(second.getHeader("Location")).as(path).isEqualTo(first.getHeader("Location"));
                assertSameBody(path, first.getContentAsString(), second.getContentAsString());
            });
            assertThat(statements)
                    .as("writes of the repeated " + path)
                    .isNotEmpty()
                    .noneMatch(it -> it.sql()
                            .matches(
                                    "(?is).*\\b(INSERT INTO|UPDATE|DELETE FROM) (?!access_token|sign_in_tries|SET).*"));
        }

        private static MockHttpServletRequest copy(MockHttpServletRequest sent) {
            MockHttpServletRequest copy = new MockHttpServletRequest(sent.getServletContext());
            if (sent instanceof MockMultipartHttpServletRequest upload) {
                var multipart = new MockMultipartHttpServletRequest(sent.getServletContext());
                upload.getMultiFileMap().values().forEach(files -> files.forEach(multipart::addFile));
                copy = multipart;
            }
            copy.setMethod(sent.getMethod());
            copy.setRequestURI(sent.getRequestURI());
            copy.setRemoteAddr(sent.getRemoteAddr());
            copy.setParameters(sent.getParameterMap());
            copy.setContent(sent.getContentAsByteArray());
            for (String name : Collections.list(sent.getHeaderNames())) {
                copy.addHeader(name, sent.getHeader(name));
            }
            return copy;
        }
    }
}
