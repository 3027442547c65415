package dev.inorder.libraries;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.boot.test.autoconfigure.orm.jpa.DataJpaTest;

/** The slice, which is in another package in each version of Spring Boot. */
@Retention(RetentionPolicy.RUNTIME)
@DataJpaTest(showSql = false)
@interface JpaSlice {}
