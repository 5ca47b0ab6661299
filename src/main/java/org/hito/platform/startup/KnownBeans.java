package org.hito.platform.startup;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.ScannedGenericBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds beans by their type with less work. Those of a type with parameters it finds among those of the type alone, which are
 * known: Spring holds every definition against each such type, and its security asks for thirty of them for each of its chains.
 */
class KnownBeans extends DefaultListableBeanFactory {

    /** Of our parts, by their names: all that each is an instance of. */
    private final Map<String, Supplier<Set<Class<?>>>> ours = new ConcurrentHashMap<>();

    @Override
    public void registerBeanDefinition(String name, BeanDefinition definition) {
        super.registerBeanDefinition(name, definition);
        String type = definition.getBeanClassName();
        if (definition instanceof ScannedGenericBeanDefinition && type != null) {
            ours.put(name, SingletonSupplier.of(() -> types(ClassUtils.resolveClassName(type, getBeanClassLoader()))));
        } else {
            ours.remove(name);
        }
    }

    private static Set<Class<?>> types(Class<?> type) {
        Set<Class<?>> all = new HashSet<>(Set.of(type));
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(it -> all.addAll(types(it)));
        return all;
    }

    /** Spring asks this of every part for every type that it looks for, and finds out anew each time what the part is. */
    @Override
    protected boolean isTypeMatch(String name, ResolvableType type, boolean mayMakeIt) {
        Supplier<Set<Class<?>>> known = ours.get(name);
        Class<?> wanted = type.resolve();
        boolean never = known != null
                && wanted != null
                && !known.get().contains(wanted)
                && !known.get().contains(FactoryBean.class);
        return !never && super.isTypeMatch(name, type, mayMakeIt);
    }

    @Override
    public String[] getBeanNamesForType(ResolvableType type, boolean alsoPrototypes, boolean mayMakeThem) {
        Class<?> whole = type.resolve();
        if (whole == null || !type.hasGenerics() || !mayMakeThem || !isConfigurationFrozen()) {
            return super.getBeanNamesForType(type, alsoPrototypes, mayMakeThem);
        }
        return Arrays.stream(getBeanNamesForType(whole, alsoPrototypes, true))
                .filter(name -> isTypeMatch(name, type))
                .toArray(String[]::new);
    }
}
