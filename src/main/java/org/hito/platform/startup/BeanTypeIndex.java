package org.hito.platform.startup;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the beans that may have a class or interface, in the order of their registration. */
final class BeanTypeIndex {

    private final List<String> names;
    private final Map<String, Integer> positions = new HashMap<>();
    private final Map<Class<?>, BitSet> byType = new HashMap<>();
    private final BitSet ofUnknownType = new BitSet();

    BeanTypeIndex(List<String> names) {
        this.names = List.copyOf(names);
        for (int position = 0; position < names.size(); position++) {
            positions.put(names.get(position), position);
        }
    }

    /** @param type null if it is unknown, which makes the bean a candidate for every type */
    synchronized void add(String name, @Nullable Class<?> type) {
        Integer position = positions.get(name);
        if (position == null) {
            return;
        }
        if (type == null) {
            ofUnknownType.set(position);
        } else {
            addWithSupertypes(position, type);
        }
    }

    synchronized List<String> candidates(Class<?> type) {
        BitSet candidates = (BitSet) ofUnknownType.clone();
        candidates.or(byType.getOrDefault(type, ofUnknownType));
        return candidates.stream().mapToObj(names::get).toList();
    }

    private void addWithSupertypes(int position, Class<?> type) {
        byType.computeIfAbsent(type, it -> new BitSet()).set(position);
        for (Class<?> implemented : type.getInterfaces()) {
            addWithSupertypes(position, implemented);
        }
        if (type.getSuperclass() != null) {
            addWithSupertypes(position, type.getSuperclass());
        }
    }
}
