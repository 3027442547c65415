package dev.inorder.spring;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.lang.reflect.Type;
import org.springframework.beans.factory.BeanFactory;

/** Jackson 2, the default of Spring Boot 3. */
record Jackson2Mapper(ObjectMapper mapper) implements PayloadMapper {
  static PayloadMapper findOrCreate(BeanFactory beans) {
    return new Jackson2Mapper(
        beans
            .getBeanProvider(ObjectMapper.class)
            .getIfUnique(Jackson2Mapper::withDefaultsOfSpringBoot));
  }

  private static ObjectMapper withDefaultsOfSpringBoot() {
    return JsonMapper.builder()
        .findAndAddModules()
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .disable(
            SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
            SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
        .build();
  }

  @Override
  public String write(Object payload) {
    try {
      return mapper.writeValueAsString(payload);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "Cannot write " + payload.getClass().getName() + " as JSON: " + e.getMessage(), e);
    }
  }

  @Override
  public Reader reader(Type type) {
    return mapper
            .readerFor(mapper.constructType(type))
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
        ::readValue;
  }
}
