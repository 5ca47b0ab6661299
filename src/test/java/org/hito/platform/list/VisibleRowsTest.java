package org.hito.platform.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

class VisibleRowsTest {

    private final UUID id = UUID.randomUUID();

    @BeforeEach
    void startRequest() {
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(new MockHttpServletRequest()));
    }

    @AfterEach
    void endRequest() {
        RequestContextHolder.resetRequestAttributes();
    }

    @Test
    void rowsAreUnknownUntilAListAddsThem() {
        assertThat(VisibleRows.ofRequest().complete()).isFalse();

        VisibleRows.add(Stream.of(id));

        assertThat(VisibleRows.ofRequest()).isEqualTo(new VisibleRows(Set.of(id.toString()), true));
    }

    @Test
    void anotherListDoesNotHideARowWithoutAnId() {
        VisibleRows.add(Stream.of(id), false);
        VisibleRows.add(Stream.empty());

        assertThat(VisibleRows.ofRequest()).isEqualTo(new VisibleRows(Set.of(id.toString()), false));
    }
}
