package org.hito.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

class RequestCacheTest {

    private final AtomicInteger readings = new AtomicInteger();

    private record Names(String of) {}

    @AfterEach
    void leave() {
        RequestContextHolder.resetRequestAttributes();
    }

    @Test
    void cachesReadsInGetRequestsButNotInPostRequests() {
        asked("GET");
        assertThat(List.of(names("a"), names("a"), names("b"))).containsExactly(1, 1, 2);

        asked("POST");
        assertThat(List.of(names("a"), names("a"))).containsExactly(3, 4);
    }

    @Test
    void cachedListsAndMapsAreUnmodifiable() {
        asked("GET");
        List<String> list = RequestCache.read(new Names("list"), () -> new ArrayList<>(List.of("one")));
        Map<String, String> map = RequestCache.read(new Names("map"), () -> new HashMap<>(Map.of("one", "1")));

        assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> list.add("two"));
        assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> map.remove("one"));
    }

    @Test
    void separateWorkNeitherSeesNorChangesThePagesCache() {
        asked("GET");
        names("a");

        assertThat(RequestCache.separately(() -> List.of(names("a"), names("a"), names("b"))))
                .containsExactly(2, 2, 3);
        assertThat(List.of(names("a"), names("b"))).containsExactly(1, 4);
        assertThat(RequestCache.separately(() -> names("a"))).isEqualTo(5);
    }

    private int names(String of) {
        return RequestCache.read(new Names(of), readings::incrementAndGet);
    }

    private static void asked(String method) {
        RequestContextHolder.setRequestAttributes(
                new ServletRequestAttributes(new MockHttpServletRequest(method, "/")));
    }
}
